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

  <artifactId>paxos-operations</artifactId>
  <name>Multi-Paxos operations</name>
  <description>A status page, probes and metrics for a running node.</description>

  <properties>
    <oldest-netty.phase>${repeats.phase}</oldest-netty.phase>
    <oldest-netty.tests>ClientPortProbeTest,HttpListenerTest,ModulePathTest</oldest-netty.tests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-client</artifactId>
    </dependency>
    <!-- Name only artifacts that Netty 4.1 has too. Its BOM would leave any other at 4.2. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <!-- Only for HostOperations and HostMetrics. -->
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-host</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- Only for InDoubtStatus and LockStatus. -->
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-commit</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-replica</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-pkitesting</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
