<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- As in a node. -->
  <logger name="com.hazelcast" level="OFF"/>
  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
