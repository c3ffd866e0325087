<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>dev.hearth.Hearth</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>Apache-2.0</project_license>
  <name>Hearth</name>
  <summary>Turns a few Linux machines at home into a k3s cluster</summary>
  <description>
    <p>Hearth plans IP addresses on a map of your subnet, checks your machines over
      SSH, shows every change before it is made, and builds a highly available k3s
      cluster. It can also add a node, repair configuration drift and uninstall the
      cluster. Every operation is available on the command line.</p>
    <p>Practice builds the same cluster on a simulated homelab, without any real machines.</p>
  </description>
  <launchable type="desktop-id">dev.hearth.Hearth.desktop</launchable>
  <developer_name>The Hearth authors</developer_name>
  <provides><binary>hearth</binary><mediatype>application/vnd.dev.hearth.plan+yaml</mediatype></provides>
  <content_rating type="oars-1.1"/>
  <releases><release version="@VERSION@" date="@DATE@"/></releases>
</component>
