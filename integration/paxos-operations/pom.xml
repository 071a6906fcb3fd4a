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
    <oldest-netty.tests>HttpListenerTest,ModulePathTest</oldest-netty.tests>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-core</artifactId>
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
    <!-- Only for HostOperations, HostMetrics and HostHealth. -->
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-host</artifactId>
      <optional>true</optional>
    </dependency>
    <!-- These six only for InDoubtStatus and the command paxos, whose jar includes them. -->
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-codec</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-commit</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-coordination</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-transport-netty</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-log</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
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

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- The tests of the commands on files use fixtures of the log and of the host. -->
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.basedir}/src/test/java</root>
                <root>${project.basedir}/../../paxos-log/src/test/java</root>
                <root>${project.basedir}/../../services/paxos-host/src/test/java</root>
              </compileSourceRoots>
              <testIncludes>
                <include>**/operations/**/*.java</include>
                <include>%regex[.*host.(Recovered(Fleet|Pair|Slots)|RestoredHost|TwoSurvivors)Test.java]</include>
                <include>%regex[.*host.(Operator|TestHosts|Total|Virtual(Fleet|Hosts|Platform)).java]</include>
                <include>%regex[.*fixture.(CheckedLog|ManualScheduler|SampleLog|TestRecords).java]</include>
              </testIncludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Sets source.commit. Only paxos.jar gets it: in the module's own jar, it would
                 make Maven compile the dependent modules again after each commit. -->
            <id>source-commit</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>bsh-property</goal>
            </goals>
            <configuration>
              <source><![CDATA[
                import org.codehaus.plexus.util.*;

                File root = project.getBasedir().getParentFile();
                // "git archive" writes the commit into this file.
                String commit = FileUtils.fileRead(new File(root, ".mvn/commit.txt")).trim();
                // Without a .git of its own, git would answer for a repository around the sources.
                if (new File(root, ".git").exists()) {
                  try {
                    String[] command = "git describe --always --dirty --abbrev=64 --exclude=*".split(" ");
                    commit = IOUtil.toString(new ProcessBuilder(command).directory(root)
                        .redirectError(ProcessBuilder.Redirect.DISCARD).start().getInputStream()).trim();
                  } catch (IOException e) {
                    log.info("paxos.jar will not know its commit: " + e.getMessage());
                  }
                }
                project.getProperties().setProperty("source.commit",
                    commit.matches("[0-9a-f]+(-dirty)?") ? commit : "unknown");
              ]]></source>
            </configuration>
          </execution>
          <execution>
            <!-- Installs and deploys paxos.jar as paxos-operations-VERSION-cli.jar. The shade
                 plugin does not attach a jar that it writes to an outputFile. -->
            <id>publish-command</id>
            <phase>package</phase>
            <goals>
              <goal>attach-artifact</goal>
            </goals>
            <configuration>
              <artifacts>
                <artifact>
                  <file>${project.build.directory}/paxos.jar</file>
                  <type>jar</type>
                  <classifier>cli</classifier>
                </artifact>
              </artifacts>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>paxos-command</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${project.build.directory}/paxos.jar</outputFile>
              <artifactSet>
                <includes>
                  <include>com.fasterxml.jackson.core:jackson-core</include>
                  <include>com.google.protobuf:protobuf-java</include>
                  <include>io.github.multipaxos:paxos-client</include>
                  <include>io.github.multipaxos:paxos-codec</include>
                  <include>io.github.multipaxos:paxos-commit</include>
                  <include>io.github.multipaxos:paxos-coordination</include>
                  <include>io.github.multipaxos:paxos-core</include>
                  <include>io.github.multipaxos:paxos-log</include>
                  <include>io.github.multipaxos:paxos-operations</include>
                  <include>io.github.multipaxos:paxos-transport-netty</include>
                  <include>io.netty:*</include>
                  <include>info.picocli:picocli</include>
                  <include>org.slf4j:slf4j-api</include>
                </includes>
              </artifactSet>
              <!-- Of two transformers of the manifest, the later one counts. -->
              <transformers combine.children="append">
                <transformer
                    implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>io.github.multipaxos.operations.command.PaxosCommand</mainClass>
                  <manifestEntries>
                    <!-- Netty loads a native library; JDK 24 and later ask for permission. -->
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    <Paxos-Commit>${source.commit}</Paxos-Commit>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- mvn -Pmutants, from the root: puts bugs into copies of the product and looks for them.
           The runner is the test kit's, but only this module has the code of all mutants and their tests. -->
      <id>mutants</id>
      <properties>
        <mutants />
        <seeds>2000</seeds>
        <seconds>60</seconds>
        <first>1</first>
        <compileOthers>false</compileOthers>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.ow2.asm</groupId>
          <artifactId>asm</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>mutants</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <workingDirectory>${project.basedir}/../..</workingDirectory>
                  <classpathScope>test</classpathScope>
                  <inheritIo>true</inheritIo>
                  <commandlineArgs>-Dmutants=${mutants} -Dseeds=${seeds}
                    -Dseconds=${seconds} -Dfirst=${first} -DcompileOthers=${compileOthers}
                    -classpath "%classpath${path.separator}${project.basedir}/../../testing/paxos-testkit/target/test-classes${path.separator}${project.basedir}/../../services/paxos-coordination/target/test-classes${path.separator}${project.basedir}/../../services/paxos-host/target/test-classes${path.separator}${project.basedir}/../../services/paxos-replica/target/test-classes"
                    io.github.multipaxos.testkit.simulation.mutants.Mutants</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
