<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.supervised</groupId>
    <artifactId>supervised-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>supervised-impl</artifactId>
  <name>Supervised: engine</name>
  <description>The engine, with no CDI in it: usable from plain Java</description>

  <properties>
    <!-- the exhaustive search keeps many situations at once -->
    <test.heap>768m</test.heap>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.infinispan</groupId>
      <artifactId>infinispan-core</artifactId>
      <exclusions>
        <exclusion>
          <!-- would come in two versions; the modules that are used follow below -->
          <groupId>io.smallrye.common</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <!-- ProtoStream needs it only to convert from JSON -->
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>jackson-core</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.errorprone</groupId>
          <artifactId>error_prone_annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- this and the next are for the thread pools of Infinispan -->
      <groupId>io.smallrye.common</groupId>
      <artifactId>smallrye-common-constraint</artifactId>
    </dependency>
    <dependency>
      <groupId>io.smallrye.common</groupId>
      <artifactId>smallrye-common-cpu</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jgroups</groupId>
      <artifactId>jgroups</artifactId>
    </dependency>
    <!-- not needed to run: javac wants to see the annotations on Infinispan's classes -->
    <dependency>
      <groupId>org.infinispan</groupId>
      <artifactId>infinispan-component-annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jboss.logging</groupId>
      <artifactId>jboss-logging</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-cbor</artifactId>
      <version>${jackson.version}</version>
      <!-- only the streaming API is used -->
      <exclusions>
        <exclusion>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>jackson-databind</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.fasterxml.jackson.core</groupId>
          <artifactId>jackson-annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- makes certificates, which the JDK can only read -->
      <groupId>org.wildfly.security</groupId>
      <artifactId>wildfly-elytron-x500-cert</artifactId>
      <exclusions>
        <exclusion>
          <!-- Infinispan brings a later one -->
          <groupId>org.wildfly.common</groupId>
          <artifactId>wildfly-common</artifactId>
        </exclusion>
        <exclusion>
          <!-- only for signing requests and self-signed certificates -->
          <groupId>org.wildfly.security</groupId>
          <artifactId>wildfly-elytron-x500-cert-util</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.jboss.logging</groupId>
      <artifactId>jboss-logging-annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jetbrains.lincheck</groupId>
      <artifactId>lincheck</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm-tree</artifactId>
      <version>${asm.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.derby</groupId>
      <artifactId>derby</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.mysql</groupId>
      <artifactId>mysql-connector-j</artifactId>
      <version>${mysql.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>com.google.protobuf</groupId>
          <artifactId>protobuf-java</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>jakarta.validation</groupId>
      <artifactId>jakarta.validation-api</artifactId>
      <version>3.0.2</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.reactivestreams</groupId>
      <artifactId>reactive-streams-tck-flow</artifactId>
      <version>1.0.4</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>org.reactivestreams</groupId>
          <artifactId>reactive-streams-examples</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.testng</groupId>
          <artifactId>testng</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- only for the assertions of that TCK, which JUnit runs -->
      <groupId>org.testng</groupId>
      <artifactId>testng</artifactId>
      <version>7.3.0</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <excludes>
          <exclude>**/built-with.properties</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>src/main/resources</directory>
        <includes>
          <include>**/built-with.properties</include>
        </includes>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- servers put their own jackson-core before the application's, and CBOR needs a matching version -->
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <artifactSet>
                <includes>
                  <include>com.fasterxml.jackson.*:*</include>
                  <!-- the command line also runs from WEB-INF/lib, beside the application's own picocli -->
                  <include>info.picocli:picocli</include>
                </includes>
              </artifactSet>
              <relocations>
                <relocation>
                  <pattern>com.fasterxml.jackson</pattern>
                  <shadedPattern>io.supervised.shaded.jackson</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>picocli</pattern>
                  <shadedPattern>io.supervised.shaded.picocli</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:jackson-core</artifact>
                  <includes>
                    <include>com/**</include>
                    <include>META-INF/*LICENSE</include>
                    <include>META-INF/NOTICE</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>*:jackson-dataformat-cbor</artifact>
                  <includes>
                    <include>com/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>*:picocli</artifact>
                  <includes>
                    <include>picocli/**</include>
                  </includes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.1.0</version>
        <executions>
          <execution>
            <!-- for BuildVersion; empty without Git, unless -Dsource.commit is given. Git must not find a repository around a source archive. -->
            <id>record-commit</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>process-classes</phase>
            <configuration>
              <target xmlns:if="ant:if">
                <available file="${project.basedir}/../.git" property="git.repository" />
                <exec if:set="git.repository" executable="git" dir="${project.basedir}/.." outputproperty="source.commit" errorproperty="git.error" resultproperty="git.result" failifexecutionfails="false">
                  <arg line="--git-dir=.git rev-parse --verify --quiet HEAD" />
                </exec>
                <property name="source.commit" value="" />
                <echo file="${project.build.outputDirectory}/io/supervised/engine/base/version/commit.txt" message="${source.commit}" />
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- shading rewrites the jar in each build; if it is unchanged, its old timestamp spares later modules a compilation -->
            <id>keep-timestamp</id>
            <goals>
              <goal>run</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <target>
                <copy todir="${project.build.directory}/last-jar" overwrite="true">
                  <fileset file="${project.build.directory}/${project.build.finalName}.jar">
                    <different targetdir="${project.build.directory}/last-jar" />
                  </fileset>
                </copy>
                <copy file="${project.build.directory}/last-jar/${project.build.finalName}.jar" todir="${project.build.directory}" overwrite="true" preservelastmodified="true" />
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <simulation.percent>${simulation.percent}</simulation.percent>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>interleavings,nodes,processes,${excludedGroups}</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <!-- dozens of real nodes in one JVM: the serial collector would stop them all for longer than a lease lasts -->
            <id>nodes</id>
            <phase>${slow-tests.phase}</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>nodes,processes</groups>
              <argLine>@{test.agent} -Xmx${test.heap} -XX:+UseG1GC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m ${test.options} -Djava.util.logging.config.file=${project.basedir}/src/test/resources/logging.properties</argLine>
            </configuration>
          </execution>
          <execution>
            <!-- in a JVM of their own: Lincheck instruments classes that all tests use, and looks into those of the JDK -->
            <id>interleavings</id>
            <phase>${slow-tests.phase}</phase>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <groups>interleavings</groups>
              <argLine>-Xmx${test.heap} ${test.jvm} ${test.options} -XX:+EnableDynamicAgentLoading --add-opens=java.base/java.util=ALL-UNNAMED -Dlincheck.logLevel=ERROR -Djunit.jupiter.execution.parallel.enabled=false -Djava.util.logging.config.file=${project.basedir}/src/test/resources/logging.properties</argLine>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <!-- WildFly shows sun.reflect to those alone who ask -->
              <Dependencies>jdk.unsupported, jdk.jfr optional</Dependencies>
              <Automatic-Module-Name>io.supervised.engine</Automatic-Module-Name>
              <Implementation-Version>${project.version}</Implementation-Version>
            </manifestEntries>
          </archive>
        </configuration>
        <executions>
          <execution>
            <id>default-jar</id>
            <configuration>
              <!-- the jar of the last build is shaded already -->
              <forceCreation>true</forceCreation>
            </configuration>
          </execution>
          <execution>
            <id>nodes-for-other-tests</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <!-- empty with -Dmaven.test.skip, or other modules would miss it -->
              <skip>false</skip>
              <includes>
                <include>META-INF/services/org.junit.jupiter.api.extension.Extension</include>
                <include>io/supervised/engine/ArchiveProbe*.class</include>
                <include>io/supervised/engine/admin/Chromium*.class</include>
                <include>io/supervised/engine/call/Cart*.class</include>
                <include>io/supervised/engine/node/RegistryInspector*.class</include>
                <include>io/supervised/engine/registry/store/Intercepted*.class</include>
                <include>io/supervised/engine/testing/*.class</include>
                <include>io/supervised/engine/cluster/arbiter/DatabaseServer*.class</include>
                <include>io/supervised/engine/cluster/arbiter/TestDatabase*.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>all</id>
      <properties>
        <!-- long simulations gain from C2; their objects are short-lived, so the serial collector halves the time -->
        <test.jvm>-XX:+UseSerialGC</test.jvm>
      </properties>
    </profile>
    <!-- mvn -pl impl -am verify -P simulation: the simulation alone, on ten million schedules; -Dschedules=1000 runs fewer, and
         -Dschedules.first=10000000 begins with another seed -->
    <profile>
      <id>simulation</id>
      <properties>
        <simulation.percent>100</simulation.percent>
        <test.jvm>-XX:+UseSerialGC</test.jvm>
        <schedules>10000000</schedules>
        <schedules.first>0</schedules.first>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <test>ProtocolSimulationTest</test>
              <systemPropertyVariables>
                <schedules>${schedules}</schedules>
                <schedules.first>${schedules.first}</schedules.first>
              </systemPropertyVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
