<!-- TCP between listed addresses, no multicast. The data grid alone uses it: who may run what is agreed elsewhere.
     What system properties could set (jgroups.bind_addr and the like) is written out, or they would. -->
<config xmlns="urn:org:jgroups">
  <!-- The sockets never block a writer, and frames arrive in batches, so a bundler or a send queue would only add a thread switch. -->
  <TCP bind_addr="@bind@" bind_port="@port@" port_range="0" external_addr="@bind@" external_port="0"
       client_bind_addr="@bind@" defer_client_bind_addr="true" diag.enabled="false" log_discard_msgs="false" thread_naming_pattern="pl"
       sock_conn_timeout="500ms" non_blocking_sends="false" tcp_nodelay="true" send_buf_size="640k"
       buffered_input_stream_size="65536" buffered_output_stream_size="65536"
       message_processing_policy="io.supervised.engine.cluster.patch.DirectDelivery"
       bundler_type="io.supervised.engine.cluster.patch.ReusingBundler" use_vthreads="false"
       thread_pool.min_threads="0" thread_pool.max_threads="200" thread_pool.keep_alive_time="5s"/>
  <TCPPING initial_hosts="@hosts@" port_range="0" num_discovery_runs="6" return_entire_cache="@partial@"/>
  <MERGE3 min_interval="500ms" max_interval="1500ms"/>
  <!-- sees a process die at once; its own bind_addr keeps it off the wildcard address -->
  <FD_SOCK2 bind_addr="@bind@" external_addr="@bind@" external_port="0" offset="@offset@" port_range="0"/>
  <FD_ALL3 timeout="10s" interval="2s"/>
  <VERIFY_SUSPECT2 timeout="200ms"/>
  <!-- tells for 2 s which message to all was the last: it is lost if its connection is closed, and a write would wait for it -->
  <pbcast.NAKACK2 use_mcast_xmit="false" xmit_interval="200ms" xmit_table_num_rows="50"
                  xmit_table_msgs_per_row="1024" xmit_table_max_compaction_time="30s" resend_last_seqno="true"
                  resend_last_seqno_max_times="10"/>
  <UNICAST3 conn_close_timeout="5s" xmit_interval="200ms" xmit_table_num_rows="50"
            xmit_table_msgs_per_row="1024" xmit_table_max_compaction_time="30s"/>
  <pbcast.STABLE desired_avg_gossip="5s" max_bytes="1M"/>
  <pbcast.GMS print_local_addr="false" join_timeout="@join@" merge_timeout="2s"/>
  <UFC max_credits="4m" min_threshold="0.40"/>
  <MFC max_credits="4m" min_threshold="0.40"/>
  <FRAG4 frag_size="60k"/>
</config>
