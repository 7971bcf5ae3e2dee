# The proxy between real clients and real brokers, and the findings on what it recorded of them.
if(NOT TARGET bscope OR BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
set(environment BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka BSCOPE=$<TARGET_FILE:bscope>
  PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support)

foreach(suite warnings findings diagnosis production incident delivery lag_recordings offsets_topic group_kinds deployment)
  add_test(NAME ${preset}/proxy:${suite} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py)
endforeach()
foreach(suite secured cluster scripting presets lag responses producer_check)
  add_test(NAME ${preset}/proxy:${suite}
           COMMAND bash -c [["$("$0" serializers)" "$1"]] ${CMAKE_SOURCE_DIR}/scripts/kafka.sh ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py)
endforeach()
foreach(suite warnings findings diagnosis production incident delivery lag_recordings offsets_topic group_kinds deployment secured cluster scripting presets lag responses producer_check)
  set_tests_properties(${preset}/proxy:${suite} PROPERTIES TIMEOUT 900 ENVIRONMENT "${environment}")
endforeach()
set_tests_properties(${preset}/proxy:secured ${preset}/proxy:scripting ${preset}/proxy:lag ${preset}/proxy:responses ${preset}/proxy:producer_check
                     PROPERTIES LABELS kafka FIXTURES_REQUIRED secure DEPENDS ${preset}/secure:Captures)
set_tests_properties(${preset}/proxy:presets PROPERTIES LABELS kafka-full FIXTURES_REQUIRED secure DEPENDS ${preset}/secure:Captures)
set_tests_properties(${preset}/proxy:cluster PROPERTIES LABELS kafka-full PROCESSORS 2)
