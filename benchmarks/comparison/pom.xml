<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.supervised</groupId>
    <artifactId>supervised-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>supervised-comparison</artifactId>
  <name>Supervised: comparison</name>
  <description>The same work for Supervised, JGroups, Infinispan, Pekko, Hazelcast, DBOS, db-scheduler and JobRunr</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <db-scheduler.version>16.12.0</db-scheduler.version>
    <dbos.version>1.1.0-m6</dbos.version>
    <hazelcast.version>5.7.0</hazelcast.version>
    <jobrunr.version>9.1.1</jobrunr.version>
    <pekko.version>1.7.0</pekko.version>
    <pekko-jdbc.version>1.1.1</pekko-jdbc.version>
    <ycsb.version>0.17.0</ycsb.version>
    <database />
    <rows>all</rows>
    <products>all</products>
    <!-- the released name of "runs" -->
    <turns>5</turns>
    <runs>${turns}</runs>
    <!-- the folder with the jars of the previous release -->
    <previous />
    <warm-up>60</warm-up>
    <!-- the sizes of the rows of YCSB, lives, transfers and workflows -->
    <warm-up-scale>1</warm-up-scale>
    <seconds>10</seconds>
    <!-- the sizes of the rows of jobs -->
    <backlog>5000</backlog>
    <submitters>128</submitters>
    <kill>true</kill>
    <job-warm-up>20</job-warm-up>
    <job-seconds>10</job-seconds>
    <samples>40</samples>
    <polled-samples>10</polled-samples>
    <patience>60</patience>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <!-- the engine and Pekko each bring a different one -->
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm-bom</artifactId>
        <version>${asm.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <!-- the JDBC plugin brings older modules, and Pekko refuses a mix of versions -->
        <groupId>org.apache.pekko</groupId>
        <artifactId>pekko-bom_2.13</artifactId>
        <version>${pekko.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- parts of Pekko ask for several versions of both -->
      <dependency>
        <groupId>com.typesafe</groupId>
        <artifactId>config</artifactId>
        <version>1.4.10</version>
      </dependency>
      <dependency>
        <groupId>org.scala-lang</groupId>
        <artifactId>scala-library</artifactId>
        <version>2.13.18</version>
      </dependency>
      <!-- Pekko brings older versions than the engine and DBOS -->
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-annotations</artifactId>
        <version>2.23</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.dataformat</groupId>
        <artifactId>jackson-dataformat-cbor</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.module</groupId>
        <artifactId>jackson-module-scala_2.13</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <!-- most peers bring a version of their own -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>2.0.20</version>
      </dependency>
      <dependency>
        <!-- Narayana brings two versions -->
        <groupId>jakarta.resource</groupId>
        <artifactId>jakarta.resource-api</artifactId>
        <version>2.1.0</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.supervised</groupId>
      <artifactId>supervised-benchmarks</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.infinispan</groupId>
      <artifactId>infinispan-component-annotations</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-cluster-sharding-typed_2.13</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-typed_2.13</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-persistence-jdbc_2.13</artifactId>
      <version>${pekko-jdbc.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.pekko</groupId>
      <artifactId>pekko-serialization-jackson_2.13</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>com.hazelcast</groupId>
      <artifactId>hazelcast</artifactId>
      <version>${hazelcast.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.dbos</groupId>
      <artifactId>transact</artifactId>
      <version>${dbos.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jboss.narayana.jta</groupId>
      <artifactId>narayana-jta</artifactId>
      <!-- the engine and Weld bring these in other versions -->
      <exclusions>
        <exclusion>
          <groupId>com.github.ben-manes.caffeine</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>jakarta.el</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>jakarta.enterprise</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>jakarta.inject</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>jakarta.interceptor</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.infinispan</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.jboss.threads</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.reactivestreams</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.github.kagkarlsson</groupId>
      <artifactId>db-scheduler</artifactId>
      <version>${db-scheduler.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jobrunr</groupId>
      <artifactId>jobrunr</artifactId>
      <version>${jobrunr.version}</version>
    </dependency>
    <dependency>
      <!-- JobRunr stores its jobs as JSON -->
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>site.ycsb</groupId>
      <artifactId>core</artifactId>
      <version>${ycsb.version}</version>
      <exclusions>
        <exclusion>
          <!-- only YCSB's own client and reports need other libraries -->
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <profiles>
    <!-- mvn -q -P comparison -pl benchmarks/comparison -am verify -DskipTests -Dcompare -->
    <profile>
      <id>compare</id>
      <activation>
        <property>
          <name>compare</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>compare</id>
                <phase>verify</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <arguments>
                    <argument>-Ddatabase=${database}</argument>
                    <argument>-Dprevious=${previous}</argument>
                    <argument>-Dwarm-up=${warm-up}</argument>
                    <argument>-Dwarm-up-scale=${warm-up-scale}</argument>
                    <argument>-Dseconds=${seconds}</argument>
                    <argument>-Dbacklog=${backlog}</argument>
                    <argument>-Dsubmitters=${submitters}</argument>
                    <argument>-Dkill=${kill}</argument>
                    <argument>-Djob-warm-up=${job-warm-up}</argument>
                    <argument>-Djob-seconds=${job-seconds}</argument>
                    <argument>-Dsamples=${samples}</argument>
                    <argument>-Dpolled-samples=${polled-samples}</argument>
                    <argument>-Dpatience=${patience}</argument>
                    <argument>-cp</argument>
                    <classpath />
                    <argument>io.supervised.comparison.Comparison</argument>
                    <argument>${rows}</argument>
                    <argument>${products}</argument>
                    <argument>${runs}</argument>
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
