<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.github.multipaxos</groupId>
    <artifactId>paxos-parent</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>paxos-replica</artifactId>
  <name>Multi-Paxos replica</name>
  <description>The one dependency of an application: a state machine made of records, and its replica.</description>

  <dependencies>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-codec</artifactId>
    </dependency>
    <dependency>
      <!-- The client brings the oldest version, which makes the JDK warn about sun.misc.Unsafe. -->
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-host</artifactId>
    </dependency>
    <dependency>
      <!-- For TestCluster. The test kit cannot have that class: the client's tests depend on it. -->
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-testkit</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <!-- The compiler needs it to read the module of the test kit. -->
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-coordination</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava-testlib</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- mvn -Psimulate -Dprofile=service: the search is among the tests, which do not run. -->
      <id>simulate-service</id>
      <activation>
        <property>
          <name>profile</name>
          <value>service</value>
        </property>
      </activation>
      <properties>
        <maven.test.skip>false</maven.test.skip>
        <skipTests>true</skipTests>
        <minutes>1</minutes>
        <threads />
        <first />
        <seed />
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>simulate</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <classpathScope>test</classpathScope>
                  <inheritIo>true</inheritIo>
                  <commandlineArgs>-ea -XX:+UseParallelGC -Dslf4j.internal.verbosity=ERROR
                    -Dprofile=service -Dminutes=${minutes} -Dthreads=${threads} -Dfirst=${first}
                    -Dseed=${seed} -classpath %classpath
                    io.github.multipaxos.replica.simulation.ServiceSearch</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
