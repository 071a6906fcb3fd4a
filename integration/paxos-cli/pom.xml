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

  <artifactId>paxos-cli</artifactId>
  <name>Multi-Paxos command</name>
  <description>The paxos command, which operates clusters and reads their files.</description>

  <dependencies>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-operations</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-codec</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-commit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-log</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-replica</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <!-- The compiler needs this to read the descriptor of paxos-operations. -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.github.multipaxos</groupId>
      <artifactId>paxos-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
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
            <!-- The tests of the commands on files use fixtures of other modules. -->
            <id>default-testCompile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.basedir}/src/test/java</root>
                <root>${project.basedir}/../paxos-operations/src/test/java</root>
                <root>${project.basedir}/../../paxos-log/src/test/java</root>
                <root>${project.basedir}/../../services/paxos-host/src/test/java</root>
              </compileSourceRoots>
              <testIncludes>
                <include>**/multipaxos/cli/**/*.java</include>
                <include>%regex[.*operations.(MemoryHost|MisconfiguredCluster|Total).java]</include>
                <include>%regex[.*host.(ClockBehind|Recovered(Fleet|Pair|Slots)|RestoredHost|TwoSurvivors)Test.java]</include>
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
              <source>this.interpreter.source(session.getRequest().getMultiModuleProjectDirectory() + "/.ci/maven/source-commit.bsh");</source>
            </configuration>
          </execution>
          <execution>
            <!-- Installs and deploys paxos.jar as paxos-cli-VERSION-all.jar. The shade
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
                  <classifier>all</classifier>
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
                  <include>io.github.multipaxos:paxos-cli</include>
                  <include>io.github.multipaxos:paxos-client</include>
                  <include>io.github.multipaxos:paxos-codec</include>
                  <include>io.github.multipaxos:paxos-commit</include>
                  <include>io.github.multipaxos:paxos-coordination</include>
                  <include>io.github.multipaxos:paxos-core</include>
                  <include>io.github.multipaxos:paxos-host</include>
                  <include>io.github.multipaxos:paxos-log</include>
                  <include>io.github.multipaxos:paxos-operations</include>
                  <include>io.github.multipaxos:paxos-replica</include>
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
                  <mainClass>io.github.multipaxos.cli.PaxosCommand</mainClass>
                  <manifestEntries>
                    <!-- Netty loads a native library, for which the JDK asks permission. -->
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
