# `bscope check --scenarios` against Kafka, against faults, and against other implementations.
if(NOT TARGET bscope OR BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)

function(scenario_test name labels kafka_options script)
  add_test(NAME ${preset}/scenarios:${name} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
  set(environment BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka BSCOPE=$<TARGET_FILE:bscope>
                  PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support "KAFKA_OPTIONS=${kafka_options}")
  set_tests_properties(${preset}/scenarios:${name} PROPERTIES TIMEOUT 900 LABELS "${labels}" ENVIRONMENT "${environment}")
endfunction()

scenario_test(kafka kafka "" scenarios_test.py Healthy Reports)
scenario_test(every-fault kafka-full "" scenarios_test.py EveryFault)
scenario_test(three-brokers kafka-full "--brokers 3" scenarios_test.py Healthy)
scenario_test(${oldest} kafka-full "--version ${oldest}" scenarios_test.py Healthy)
scenario_test(other-brokers "full;conda" "" other_brokers_test.py)
