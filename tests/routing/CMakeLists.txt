# Requests reach the cluster and the broker that they are meant for, directly and through the proxy.
if(NOT TARGET bscope OR BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
set(environment BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka BSCOPE=$<TARGET_FILE:bscope>
  PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/faults)

foreach(suite addresses two_clusters)
  add_test(NAME ${preset}/routing:${suite} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py)
  set_tests_properties(${preset}/routing:${suite} PROPERTIES TIMEOUT 600 ENVIRONMENT "${environment}")
endforeach()
set_tests_properties(${preset}/routing:two_clusters PROPERTIES LABELS kafka)
