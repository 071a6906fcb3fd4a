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

  <artifactId>paxos-bom</artifactId>
  <packaging>pom</packaging>
  <name>Multi-Paxos BOM</name>
  <description>The versions of all modules of the library that go together.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-log</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-transport-netty</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-codec</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-host</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-replica</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-tables-rocksdb</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-coordination</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-commit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-operations</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.github.multipaxos</groupId>
        <artifactId>paxos-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <!-- Users who import a BOM import what its parent manages too: here the versions of Netty, JUnit
             and others. The published BOM therefore has no parent. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>without-parent</id>
            <phase>process-resources</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>bom</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <pomElements>
                <dependencies>remove</dependencies>
                <properties>remove</properties>
              </pomElements>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
