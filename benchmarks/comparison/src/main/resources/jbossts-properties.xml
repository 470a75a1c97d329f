<?xml version="1.0" encoding="UTF-8"?>
<properties>
  <!-- A transaction has one resource, so Narayana needs neither a log nor its recovery. -->
  <entry key="ObjectStoreEnvironmentBean.objectStoreDir">target/narayana</entry>
  <entry key="CoordinatorEnvironmentBean.transactionStatusManagerEnable">false</entry>
  <entry key="CoreEnvironmentBean.nodeIdentifier">1</entry>
</properties>
