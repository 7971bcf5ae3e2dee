<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.brokerscope.Brokerscope</id>
  <name>Brokerscope</name>
  <summary>Explore the Apache Kafka wire protocol</summary>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <developer_name>Brokerscope contributors</developer_name>
  <description>
    <p>
      Brokerscope is for people who write, run or debug Kafka clients and brokers. Compose any request, see every byte annotated,
      watch consumer groups rebalance, and read packet captures and log directories. The command line program is bscope.
    </p>
  </description>
  <launchable type="desktop-id">org.brokerscope.Brokerscope.desktop</launchable>
  <provides>
    <binary>brokerscope</binary>
    <binary>bscope</binary>
    <mediatype>application/x-brokerscope-recording</mediatype>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="0.7.0" date="2027-01-08"/>
    <release version="0.6.0" date="2027-01-04"/>
    <release version="0.5.0" date="2027-01-04"/>
    <release version="0.4.0" date="2027-01-01"/>
    <release version="0.3.0" date="2026-12-31"/>
    <release version="0.2.0" date="2026-12-29"/>
    <release version="0.1.0" date="2026-12-26"/>
  </releases>
</component>
