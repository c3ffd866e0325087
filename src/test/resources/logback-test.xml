<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<configuration>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern></encoder>
  </appender>
  <!-- Its tests make steps, listeners and journals fail by the hundred. -->
  <logger name="dev.hearth.engine.exec" level="OFF"/>
  <!-- A watch that lost its server is ours to tell of (adapter.kubernetes, NodesWatch). -->
  <logger name="io.fabric8.kubernetes.client.informers" level="OFF"/>
  <!-- Its tests cut connections under the server's hands: "Broken pipe" is what they are for. -->
  <logger name="org.apache.sshd" level="ERROR"/>
  <root level="WARN"><appender-ref ref="stdout"/></root>
</configuration>
