if(NOT TARGET app_cli)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
# The sanitizer build proves memory, not brokers: these run once, in the build that has everything.
if(BROKERSCOPE_SANITIZE)
  return()
endif()

# kafka_fixture(NAME VERSION [SEED] [GROUPS_FAST] [STATE_FAST] [EXPIRY_FAST]): a broker for the tests that require the fixture NAME, stopped after them. Without SEED
# it is as new: no topics, and nobody has asked for a coordinator. GROUPS_FAST: members that die are missed after 1.5 s.
# STATE_FAST: for kafka.sh write-state. EXPIRY_FAST: offsets are kept for a minute.
function(kafka_fixture name version)
  set(environment BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka)
  set(settings)
  if("GROUPS_FAST" IN_LIST ARGN)
    list(APPEND settings --groups-fast)
  endif()
  if("STATE_FAST" IN_LIST ARGN)
    list(APPEND settings --state-fast)
  endif()
  if("EXPIRY_FAST" IN_LIST ARGN)
    list(APPEND settings --set offsets.retention.minutes=1 --set offsets.retention.check.interval.ms=1000
                         --set offsets.topic.num.partitions=1)
  endif()
  add_test(NAME ${preset}/kafka:start-${name}
           COMMAND ${CMAKE_SOURCE_DIR}/scripts/kafka.sh start --name ${name} --port 0 --version ${version} ${settings})
  if("SEED" IN_LIST ARGN)
    add_test(NAME ${preset}/kafka:seed-${name} COMMAND ${CMAKE_SOURCE_DIR}/scripts/kafka.sh seed --name ${name})
    set_tests_properties(${preset}/kafka:seed-${name} PROPERTIES FIXTURES_SETUP ${name} TIMEOUT 300 LABELS kafka
                                                                 DEPENDS ${preset}/kafka:start-${name} ENVIRONMENT ${environment})
  endif()
  add_test(NAME ${preset}/kafka:stop-${name} COMMAND ${CMAKE_SOURCE_DIR}/scripts/kafka.sh stop --name ${name})
  set_tests_properties(${preset}/kafka:start-${name} PROPERTIES FIXTURES_SETUP ${name} TIMEOUT 300 LABELS "${preset};kafka"
                                                                ENVIRONMENT ${environment})
  set_tests_properties(${preset}/kafka:stop-${name} PROPERTIES FIXTURES_CLEANUP ${name} TIMEOUT 60 LABELS "${preset};kafka"
                                                               ENVIRONMENT ${environment} COST ${stop_cost})
endfunction()

file(GLOB sources CONFIGURE_DEPENDS *.cpp)
add_executable(kafka_tests ${sources})
brokerscope_program(kafka_tests)
brokerscope_register_test_program(kafka kafka_tests kafka ${sources})
target_link_libraries(kafka_tests PRIVATE app_cli core_workbench core_text brokerscope_qt_config brokerscope_unoptimized GTest::gmock)
target_compile_options(kafka_tests PRIVATE -fPIC)
target_precompile_headers(kafka_tests REUSE_FROM brokerscope_test_pch)
target_compile_definitions(kafka_tests PRIVATE BROKERSCOPE_SOURCE_DIR="${CMAKE_SOURCE_DIR}")
# Throw-away brokers: the check sends requests that act on the broker itself. New ones too, for coordinators are made when first asked for.
foreach(version ${newest} ${oldest})
  kafka_fixture(check-${version} ${version} SEED)
  kafka_fixture(fresh-${version} ${version})
  # Records are written and read there, and nothing else is done to it.
  kafka_fixture(fetch-${version} ${version})
  # Groups come and go there, each test has its own; internal topics have one partition.
  kafka_fixture(groups-${version} ${version} GROUPS_FAST)
  # Its internal topics have records of every type.
  kafka_fixture(state-${version} ${version} GROUPS_FAST STATE_FAST)
  kafka_fixture(expiry-${version} ${version} EXPIRY_FAST)
  string(REPLACE . _ release ${version})
  # CI checks every API on the older release; its other tests are in scripts/test.sh --full.
  set(release_label kafka)
  if(version STREQUAL ${oldest})
    set(release_label kafka-full)
  endif()
  # So are the scripted members themselves with every assignor, and the variants that the assignor or group type does not affect.
  string(JOIN : variants */GroupMembers.*/groups_${release}_* */WatchedGroup.AGroupThatIsNotThereIsSaid/groups_${release}_co*
              */WatchedGroup.AGroupThatIsNotThereIsSaid/groups_${release}_s* */WatchedGroup.OffsetsAndLag*/groups_${release}_cooperative)
  foreach(state check fresh fetch groups state expiry)
    set(label kafka)
    if(NOT state STREQUAL check)
      set(label ${release_label})
      set_tests_properties(${preset}/kafka:start-${state}-${version} ${preset}/kafka:stop-${state}-${version} PROPERTIES LABELS ${label})
    endif()
    gtest_discover_tests(
      kafka_tests
      TEST_PREFIX "${preset}/kafka:"
      NO_PRETTY_VALUES
      TEST_FILTER "*/${state}_${release}_*-*/GroupDepartures.*:*/GroupScenarios.*:${variants}"
      TEST_LIST kafka_tests_${state}_${release}
      PROPERTIES TIMEOUT 300 LABELS ${label} FIXTURES_REQUIRED ${state}-${version} RESOURCE_LOCK kafka-${state}-${version}
                 ENVIRONMENT BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka)
  endforeach()
  gtest_discover_tests(
    kafka_tests
    TEST_PREFIX "${preset}/kafka:"
    NO_PRETTY_VALUES
    TEST_FILTER "${variants}"
    TEST_LIST kafka_tests_variants_${release}
    PROPERTIES TIMEOUT 300 LABELS kafka-full FIXTURES_REQUIRED groups-${version} RESOURCE_LOCK kafka-groups-${version}
               ENVIRONMENT BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka)
  # Two dozen clients keep their sessions, and the pace of commits that tells who was killed, only where no other test takes the
  # processors.
  gtest_discover_tests(
    kafka_tests
    TEST_PREFIX "${preset}/kafka:"
    NO_PRETTY_VALUES
    TEST_FILTER "*/GroupDepartures.*/groups_${release}_*:*/GroupScenarios.*/groups_${release}_*"
    TEST_LIST kafka_tests_lives_${release}
    PROPERTIES TIMEOUT 300 LABELS ${release_label} FIXTURES_REQUIRED groups-${version} RUN_SERIAL ON
               ENVIRONMENT BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka)
endforeach()

# A second broker beside one of the others: what was recorded of one is sent to the other.
kafka_fixture(replay-${newest} ${newest} GROUPS_FAST)
string(REPLACE . _ release ${newest})
# Its end needs the other one too, so that both are there until then.
set_tests_properties(${preset}/kafka:start-replay-${newest} ${preset}/kafka:stop-replay-${newest} PROPERTIES FIXTURES_REQUIRED groups-${newest})
gtest_discover_tests(
  kafka_tests
  TEST_PREFIX "${preset}/kafka:"
  NO_PRETTY_VALUES
  TEST_FILTER "*/replay_${release}_*"
  TEST_LIST kafka_tests_replay_${release}
  PROPERTIES TIMEOUT 300 LABELS kafka FIXTURES_REQUIRED replay-${newest} RESOURCE_LOCK kafka-groups-${newest}
             ENVIRONMENT BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka)

# What the released bscope printed of a seeded broker (docs/development/compatibility.md).
kafka_fixture(compatibility 4.4.0 SEED)
add_test(NAME ${preset}/kafka:compatibility COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tests/compatibility/cli_output_test.py
                                                    $<TARGET_FILE:bscope> --broker compatibility)
set_tests_properties(${preset}/kafka:compatibility PROPERTIES TIMEOUT 300 LABELS kafka FIXTURES_REQUIRED compatibility
                                                              ENVIRONMENT BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka)

kafka_fixture(guide ${newest} SEED)
add_test(NAME ${preset}/kafka:guide-examples COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/guide_examples_test.py guide)

# The workload of scripts/run.sh at its real speed, which takes about three minutes.
kafka_fixture(workload ${newest} GROUPS_FAST)
set(environment BROKERSCOPE_KAFKA_STATE=${CMAKE_BINARY_DIR}/kafka BSCOPE=$<TARGET_FILE:bscope>
                PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support)
add_test(NAME ${preset}/kafka:workload COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/workload_test.py)
set_tests_properties(${preset}/kafka:workload PROPERTIES TIMEOUT 600 FIXTURES_REQUIRED workload ENVIRONMENT "${environment}")
set_tests_properties(${preset}/kafka:workload ${preset}/kafka:start-workload ${preset}/kafka:stop-workload PROPERTIES LABELS kafka-full)

set_tests_properties(${preset}/kafka:guide-examples PROPERTIES TIMEOUT 600 LABELS kafka FIXTURES_REQUIRED guide
                                                               ENVIRONMENT "${environment}")

add_test(NAME ${preset}/kafka:resume COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/resume_test.py)
set_tests_properties(${preset}/kafka:resume PROPERTIES TIMEOUT 300 LABELS kafka-full ENVIRONMENT "${environment}")

kafka_fixture(everyday ${newest} GROUPS_FAST)
add_test(NAME ${preset}/kafka:everyday-commands COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/everyday_commands_test.py everyday)
add_test(NAME ${preset}/kafka:group-reset COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/group_reset_test.py everyday)
add_test(NAME ${preset}/kafka:write-outcomes COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/write_outcomes_test.py everyday)
add_test(NAME ${preset}/kafka:assignors COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/assignors_test.py everyday)
set_tests_properties(${preset}/kafka:assignors ${preset}/kafka:everyday-commands ${preset}/kafka:group-reset ${preset}/kafka:write-outcomes
                     PROPERTIES TIMEOUT 600 LABELS kafka RESOURCE_LOCK everyday FIXTURES_REQUIRED everyday ENVIRONMENT "${environment}")

# These start their own broker.
foreach(version ${newest} ${oldest})
  add_test(NAME ${preset}/kafka:write-previews-${version} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/write_previews_test.py ${version})
  set_tests_properties(${preset}/kafka:write-previews-${version} PROPERTIES TIMEOUT 600 LABELS kafka ENVIRONMENT "${environment}")
endforeach()
set_tests_properties(${preset}/kafka:write-previews-${oldest} PROPERTIES LABELS kafka-full)
foreach(case "${newest};bidirectional;kafka" "${newest};disabled;kafka-full" "${oldest};bidirectional;kafka-full")
  list(POP_FRONT case version policy label)
  set(name ${preset}/kafka:group-actions-${version}-${policy})
  add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/group_actions_test.py ${version} ${policy})
  set_tests_properties(${name} PROPERTIES TIMEOUT 600 LABELS ${label} ENVIRONMENT "${environment}")
endforeach()
foreach(case "1;kafka" "3;kafka-full")
  list(POP_FRONT case brokers label)
  set(name ${preset}/kafka:watch-gaps-${brokers})
  add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/watch_gaps_test.py ${brokers})
  set_tests_properties(${name} PROPERTIES TIMEOUT 600 LABELS ${label} ENVIRONMENT "${environment}")
endforeach()
add_test(NAME ${preset}/kafka:exchange-info COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/exchange_info_test.py)
set_tests_properties(${preset}/kafka:exchange-info PROPERTIES TIMEOUT 600 LABELS kafka ENVIRONMENT "${environment}")
add_test(NAME ${preset}/kafka:write-gate COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/write_gate_test.py)
set_tests_properties(${preset}/kafka:write-gate PROPERTIES TIMEOUT 900 LABELS kafka ENVIRONMENT "${environment}")

# The program against Kafka's own classes: what is stored and how it is laid out, and fresh random messages both ways. The seed is in
# the output. They need no broker, but the jars, which scripts/test.sh fetches beforehand.
add_test(NAME ${preset}/kafka:schemas COMMAND ${CMAKE_SOURCE_DIR}/scripts/check_schemas --bscope $<TARGET_FILE:bscope>)
set_tests_properties(${preset}/kafka:schemas PROPERTIES TIMEOUT 300 LABELS kafka)
add_executable(assignor_check ${CMAKE_SOURCE_DIR}/tests/bench/assignor_check.cpp)
target_link_libraries(assignor_check PRIVATE core_groups nlohmann_json::nlohmann_json brokerscope_config brokerscope_unoptimized)
brokerscope_program(assignor_check)
add_test(NAME ${preset}/kafka:assignor-classes
         COMMAND bash -o pipefail -c "\"$0\" assignors | \"$1\"" ${CMAKE_SOURCE_DIR}/scripts/conformance.sh $<TARGET_FILE:assignor_check>)
set_tests_properties(${preset}/kafka:assignor-classes PROPERTIES TIMEOUT 300 LABELS kafka)
foreach(version IN LISTS kafka_releases)
  add_test(NAME ${preset}/kafka:conformance-${version}
           COMMAND ${CMAKE_SOURCE_DIR}/scripts/conformance.sh compare --release ${version} --count 500 --bscope $<TARGET_FILE:bscope>)
  set_tests_properties(${preset}/kafka:conformance-${version} PROPERTIES TIMEOUT 300 LABELS kafka-full)
endforeach()
set_tests_properties(${preset}/kafka:conformance-${newest} PROPERTIES LABELS kafka)
