<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>dev.stationmaster.console</id>
  <name>Stationmaster</name>
  <summary>A message broker cluster on your desktop</summary>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>Apache-2.0</project_license>
  <description>
    <p>
      Runs a message broker cluster of one, three, or five nodes on this computer and shows stations, consumer lag,
      message ordering, and dead letters. Compatible with Memphis.dev SDKs and NATS JetStream clients.
    </p>
  </description>
  <launchable type="desktop-id">dev.stationmaster.console.desktop</launchable>
  <provides><binary>stationmaster</binary></provides>
  <content_rating type="oars-1.1"/>
  <releases><release version="@VERSION@" date="@DAY@"/></releases>
</component>
