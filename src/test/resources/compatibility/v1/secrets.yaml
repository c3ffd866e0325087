ssh-password: practice
sudo-password: practice
key-passphrase: throw-away key passphrase
node9/ssh-password: throw-away SSH password
node9/sudo-password: "throw-away: sudo # password"
node9/key-passphrase: 012345
dns/credential: throw-away DNS credential
git/token: throw-away Git token
git/key-passphrase: throw-away Git key passphrase
recovery/passphrase: throw-away kit passphrase for fixtures
recovery/restore-passphrase: throw-away kit passphrase for fixtures
