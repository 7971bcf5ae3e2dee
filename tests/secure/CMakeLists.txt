# bscope against a real broker with TLS and SASL, and against scripted peers that misbehave.
if(NOT TARGET bscope OR BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
set(environment BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka BSCOPE=$<TARGET_FILE:bscope>
  PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support)
set(kafka ${CMAKE_SOURCE_DIR}/scripts/kafka.sh)

add_test(NAME ${preset}/secure:scripted-peers COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/scripted_peers_test.py)
set_tests_properties(${preset}/secure:scripted-peers PROPERTIES TIMEOUT 300 ENVIRONMENT "${environment}")

add_test(NAME ${preset}/secure:start COMMAND ${kafka} start --name secure --port 0 --secure --groups-fast --timeout 120)
add_test(NAME ${preset}/secure:seed COMMAND ${kafka} seed --name secure)
add_test(NAME ${preset}/secure:stop COMMAND ${kafka} stop --name secure)
set_tests_properties(${preset}/secure:start PROPERTIES FIXTURES_SETUP secure)
set_tests_properties(${preset}/secure:seed PROPERTIES FIXTURES_SETUP secure DEPENDS ${preset}/secure:start)
set_tests_properties(${preset}/secure:stop PROPERTIES FIXTURES_CLEANUP secure COST ${stop_cost})
set(suites Logins Causes Denials Sessions Secrets Captures OtherClients)
foreach(suite IN LISTS suites)
  add_test(NAME ${preset}/secure:${suite} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/broker_test.py ${suite})
  set_tests_properties(${preset}/secure:${suite} PROPERTIES FIXTURES_REQUIRED secure)
endforeach()
add_test(NAME ${preset}/secure:ClientConfigs COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/client_configs_test.py)
add_test(NAME ${preset}/secure:MinimalAcls COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/minimal_acls_test.py)
set_tests_properties(${preset}/secure:ClientConfigs ${preset}/secure:MinimalAcls PROPERTIES FIXTURES_REQUIRED secure)
foreach(test start seed stop ClientConfigs MinimalAcls ${suites})
  set_tests_properties(${preset}/secure:${test} PROPERTIES TIMEOUT 600 LABELS kafka ENVIRONMENT "${environment}")
endforeach()
# It starts a JVM for each client file.
set_tests_properties(${preset}/secure:OtherClients PROPERTIES LABELS kafka-full)
# It captures every connection to the broker's port, and has no TLS secrets for those of other suites.
set_tests_properties(${preset}/secure:Captures PROPERTIES RUN_SERIAL ON)
