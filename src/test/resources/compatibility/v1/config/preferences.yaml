schema: 1
theme: dark
language: german
motion: reduced
data-folder: /srv/hearth
proxy: proxy.example.com:3128
