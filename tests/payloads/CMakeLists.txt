# Avro, Protobuf and JSON inside records: against stored samples, the formats' own libraries and a real registry.
if(NOT TARGET bscope OR BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
set(environment BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka BSCOPE=$<TARGET_FILE:bscope>
  PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/faults)

foreach(suite samples schemas libraries http_registry apicurio)
  add_test(NAME ${preset}/payloads:${suite}
           COMMAND bash -c [["$("$0" serializers)" "$1"]] ${CMAKE_SOURCE_DIR}/scripts/kafka.sh ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py)
  set_tests_properties(${preset}/payloads:${suite} PROPERTIES TIMEOUT 900 ENVIRONMENT "${environment}")
endforeach()
set_tests_properties(${preset}/payloads:apicurio PROPERTIES LABELS kafka)
