// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import com.sun.jna.platform.win32.Advapi32Util;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads and sets the access control lists (ACLs) that take the place of POSIX permissions on Windows. */
public final class WindowsAcl {
    /**
     * SYSTEM, Administrators and OWNER RIGHTS. Like root, the first two can read any file, and OpenSSH for Windows
     * accepts them on private keys. They are given as SIDs because their names are localized.
     */
    private static final List<String> TRUSTED_SIDS = List.of("S-1-5-18", "S-1-5-32-544", "S-1-3-4");

    private WindowsAcl() {}

    /** Returns the names of the other accounts and groups that may read or change a file. */
    public static List<String> findOtherAccounts(Path file) throws IOException {
        Set<String> trusted = new HashSet<>();
        owners(file).forEach(owner -> trusted.add(owner.getName()));
        List<AclEntry> acl = view(file).getAcl();
        // Loading JNA takes a moment, and files that Hearth wrote do not need it.
        if (!findOtherAccounts(acl, trusted).isEmpty()) {
            TRUSTED_SIDS.forEach(sid -> trusted.add(Advapi32Util.getAccountBySid(sid).fqn));
        }
        return findOtherAccounts(acl, trusted);
    }

    static List<String> findOtherAccounts(List<AclEntry> acl, Set<String> trusted) {
        return acl.stream()
                .filter(entry -> entry.type() == AclEntryType.ALLOW)
                .filter(entry -> entry.permissions().contains(AclEntryPermission.READ_DATA)
                        || entry.permissions().contains(AclEntryPermission.WRITE_DATA))
                .map(entry -> entry.principal().getName())
                .filter(name -> !trusted.contains(name))
                .distinct()
                .toList();
    }

    /** Grants access only to the owner and the current user. A directory passes this on to new files. */
    static void restrictToOwner(Path path) throws IOException {
        Set<AclEntryFlag> flags =
                Files.isDirectory(path) ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT) : Set.of();
        setIfSupported(
                path,
                () -> owners(path).stream()
                        .map(owner -> AclEntry.newBuilder()
                                .setType(AclEntryType.ALLOW)
                                .setPrincipal(owner)
                                .setPermissions(EnumSet.allOf(AclEntryPermission.class))
                                .setFlags(flags)
                                .build())
                        .toList());
    }

    static void copy(Path from, Path to) throws IOException {
        setIfSupported(to, view(from)::getAcl);
    }

    private interface AclSource {
        List<AclEntry> get() throws IOException;
    }

    private static void setIfSupported(Path path, AclSource source) throws IOException {
        try {
            // Java reports a missing ACL, which allows everything, as an empty one, which would allow nothing.
            List<AclEntry> acl = source.get();
            if (!acl.isEmpty()) {
                view(path).setAcl(acl);
            }
        } catch (FileSystemException e) {
            // FAT has no ACLs, and a network share may not let users change them. Both are usual places for a backup.
            if (Files.getFileStore(path).supportsFileAttributeView("acl") && !isOnNetworkShare(path)) {
                throw e;
            }
        }
    }

    /** The real path of a file on a mapped drive is a UNC path. */
    private static boolean isOnNetworkShare(Path path) throws IOException {
        return path.toRealPath().toString().startsWith("\\\\");
    }

    /**
     * Returns the file's owner and the current user. They differ on network shares, and in an elevated process, whose
     * files belong to the Administrators group.
     */
    private static Set<UserPrincipal> owners(Path path) throws IOException {
        Set<UserPrincipal> owners = new LinkedHashSet<>(List.of(Files.getOwner(path)));
        // Unlike the user.name property, this name includes the domain.
        Optional<String> user = ProcessHandle.current().info().user();
        try {
            if (user.isPresent()) {
                owners.add(path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user.get()));
            }
        } catch (UserPrincipalNotFoundException e) {
            // The domain controller is unreachable. The file's owner is normally the same account.
        }
        return owners;
    }

    private static AclFileAttributeView view(Path path) {
        return Files.getFileAttributeView(path, AclFileAttributeView.class);
    }
}
