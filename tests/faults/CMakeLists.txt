# bscope against brokers that fail, other implementations, other clients' traffic and hostile text.
if(NOT TARGET bscope OR BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
set(environment BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka BSCOPE=$<TARGET_FILE:bscope>
  PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support)

foreach(suite archives copied_files failover hostile_text limits mock_cluster other_clients output_files pasted_bytes proxy_limits
              damaged_inputs encoding_hints habits kafka_4_0 produce unusual_brokers write_outcome masked_records shrinking_files
              half_finished_broker record_search exchange_causes faulty_reads shared_brokers)
  add_test(NAME ${preset}/faults:${suite} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py)
  set_tests_properties(${preset}/faults:${suite} PROPERTIES TIMEOUT 600 ENVIRONMENT "${environment}")
endforeach()
set_tests_properties(${preset}/faults:mock_cluster PROPERTIES LABELS kafka)
# Each broker fails in turn, so that the controller and every coordinator are hit; CI fails the bootstrap broker only.
set_tests_properties(${preset}/faults:failover PROPERTIES LABELS kafka-full PROCESSORS 2 TIMEOUT 900)
add_test(NAME ${preset}/faults:failover-of-one COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/failover_test.py)
set_tests_properties(${preset}/faults:failover-of-one PROPERTIES LABELS kafka PROCESSORS 2 TIMEOUT 900
                                                                 ENVIRONMENT "${environment};FAILING_NODES=1")
# They move gigabytes, and need a system that enforces RLIMIT_DATA.
set_tests_properties(${preset}/faults:limits ${preset}/faults:proxy_limits PROPERTIES LABELS full PROCESSORS 2)
