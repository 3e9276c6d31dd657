<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- The simulator lets it fail thousands of times. -->
  <logger name="io.microraft" level="OFF"/>
  <logger name="io.windlass.kernel.raft" level="ERROR"/>
  <logger name="io.windlass.kernel.partition.upkeep.FileCare" level="OFF"/>
  <logger name="io.windlass.kernel.scrub.Scrub" level="OFF"/>
  <logger name="io.windlass.server.partitions.SplitDriver" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
