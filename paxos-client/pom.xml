<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.github.multipaxos</groupId>
    <artifactId>paxos-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>paxos-client</artifactId>
  <name>Multi-Paxos client</name>
  <description>Propose, read and watch through one interface, embedded or remote.</description>

  <properties>
    <!-- The module is newer than the baseline of the others. -->
    <api.baseline>488d74cf</api.baseline>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <!-- Generated classes that are compiled against 4 fail verification on 3.25. -->
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.oldest}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-transport-netty</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <!-- Name only artifacts that Netty 4.1 has too. Its BOM would leave any other at 4.2. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-epoll</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- The generated classes are documented in the .proto file. -->
            <arg>-Xdoclint/package:-io.github.multipaxos.client.proto</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- The tests use libraries that the module does not require. -->
              <useModulePath>false</useModulePath>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>oldest-netty</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <includes>
                <include>RemoteClientTest</include>
              </includes>
              <reportNameSuffix>oldest-netty</reportNameSuffix>
              <systemPropertyVariables>
                <netty.expected>${netty.oldest}</netty.expected>
              </systemPropertyVariables>
              <classpathDependencyExcludes>
                <exclude>io.netty:netty-buffer</exclude>
                <exclude>io.netty:netty-codec-base</exclude>
                <exclude>io.netty:netty-common</exclude>
                <exclude>io.netty:netty-handler</exclude>
                <exclude>io.netty:netty-resolver</exclude>
                <exclude>io.netty:netty-transport*</exclude>
              </classpathDependencyExcludes>
              <additionalClasspathDependencies>
                <dependency>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-handler</artifactId>
                  <version>${netty.oldest}</version>
                </dependency>
                <dependency>
                  <groupId>io.netty</groupId>
                  <artifactId>netty-transport-native-epoll</artifactId>
                  <version>${netty.oldest}</version>
                  <classifier>linux-x86_64</classifier>
                </dependency>
              </additionalClasspathDependencies>
            </configuration>
          </execution>
          <execution>
            <id>newest-protobuf</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <includes>
                <include>RemoteClientTest</include>
              </includes>
              <forkCount>1</forkCount>
              <reportNameSuffix>newest-protobuf</reportNameSuffix>
              <systemPropertyVariables>
                <protobuf.expected>${protobuf.version}</protobuf.expected>
              </systemPropertyVariables>
              <classpathDependencyExcludes>
                <exclude>com.google.protobuf:protobuf-java</exclude>
              </classpathDependencyExcludes>
              <additionalClasspathDependencies>
                <dependency>
                  <groupId>com.google.protobuf</groupId>
                  <artifactId>protobuf-java</artifactId>
                  <version>${protobuf.version}</version>
                </dependency>
              </additionalClasspathDependencies>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Fetches the protoc of this platform from Maven Central. -->
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <protocVersion>${protobuf.oldest}</protocVersion>
          <sourceDirectories>
            <sourceDirectory>src/main/proto</sourceDirectory>
          </sourceDirectories>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
