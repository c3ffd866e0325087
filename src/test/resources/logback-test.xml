<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<configuration>
  <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern></encoder>
  </appender>
  <!-- The engine tests make hundreds of steps, listeners and journals fail on purpose. -->
  <logger name="dev.hearth.engine.execution" level="OFF"/>
  <!-- Hearth reports a lost watch connection itself. -->
  <logger name="io.fabric8.kubernetes.client.informers" level="OFF"/>
  <!-- The SSH tests drop connections on purpose. -->
  <logger name="org.apache.sshd" level="ERROR"/>
  <root level="WARN"><appender-ref ref="stdout"/></root>
</configuration>
