<?xml version="1.0" encoding="UTF-8"?>
<properties>
  <!-- Narayana keeps a file for each commit that a test has broken. -->
  <entry key="ObjectStoreEnvironmentBean.objectStoreDir">target/narayana</entry>
  <entry key="CoordinatorEnvironmentBean.transactionStatusManagerEnable">false</entry>
  <entry key="CoreEnvironmentBean.nodeIdentifier">1</entry>
</properties>
