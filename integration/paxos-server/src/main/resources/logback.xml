<configuration>
  <!-- Logs to stderr, one line per event. stdout is for the output of the program. -->
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %thread %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Logs asynchronously, so that a blocked terminal or pipe does not block the server. The server
       writes the buffered events when the process exits. -->
  <appender name="background" class="io.github.multipaxos.server.ServerAppender">
    <neverBlock>true</neverBlock>
    <discardingThreshold>0</discardingThreshold>
    <appender-ref ref="stderr"/>
  </appender>
  <logger name="io.netty" level="WARN"/>
  <!-- It warns on a machine with only a loopback interface, where nothing is wrong. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="background"/>
  </root>
</configuration>
