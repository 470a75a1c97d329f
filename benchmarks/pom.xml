<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.supervised</groupId>
    <artifactId>supervised-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>supervised-benchmarks</artifactId>
  <name>Supervised: benchmarks</name>
  <description>JMH benchmarks, each beside a baseline in the same run</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <benchmark>StubCallBenchmark</benchmark>
    <!-- tests are measured with the compiler and the memory that applications have -->
    <test.heap>768m</test.heap>
    <test.jvm>-XX:+UseG1GC</test.jvm>
    <!-- of moves: whether each node is a process of its own, how many segments move at a time, and how long callers wait between calls -->
    <processes>false</processes>
    <concurrent>4</concurrent>
    <pause>0</pause>
    <!-- of the sweep: its scenarios and set-ups, by default all -->
    <sweep />
    <benchmark.compilers>-XX:+TieredCompilation</benchmark.compilers>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-cdi-extension</artifactId>
    </dependency>
    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-launcher</artifactId>
    </dependency>
    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-job</artifactId>
    </dependency>
    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-lock</artifactId>
    </dependency>
    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-workflow</artifactId>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.jboss.weld.se</groupId>
      <artifactId>weld-se-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk</artifactId>
    </dependency>
    <!-- not needed to run: javac wants to see the annotations on Infinispan's classes -->
    <dependency>
      <groupId>org.infinispan</groupId>
      <artifactId>infinispan-component-annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <version>${jmh.version}</version>
    </dependency>
    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-impl</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- mvn -q -B -P benchmarks -pl benchmarks -am verify -DskipTests -Dbenchmark=StubCallBenchmark -->
    <profile>
      <id>benchmarks</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>run</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <arguments>
                    <argument>${benchmark.compilers}</argument>
                    <argument>-Dsweep=${sweep}</argument>
                    <argument>-cp</argument>
                    <classpath />
                    <argument>-Dprocesses=${processes}</argument>
                    <argument>-Dconcurrent=${concurrent}</argument>
                    <argument>-Dpause=${pause}</argument>
                    <argument>io.supervised.benchmarks.${benchmark}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
