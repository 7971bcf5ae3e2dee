set(MAKES_BROKERSCOPE_TEST ON)
find_package(Python3 3.15 REQUIRED COMPONENTS Interpreter)

# The test programs of other build folders (sanitizers) run in the same ctest run.
set(other_builds ${CMAKE_CURRENT_BINARY_DIR}/other_builds.cmake)
file(WRITE ${other_builds} "")
foreach(folder IN LISTS BROKERSCOPE_EXTRA_TEST_DIRS)
  file(APPEND ${other_builds} "subdirs([[${folder}]])\n")
endforeach()
set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${other_builds})

# Tests with brokers run on the newest and the oldest release.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/schemas/releases.txt)
file(STRINGS ${PROJECT_SOURCE_DIR}/schemas/releases.txt kafka_releases REGEX "^[0-9]")
list(TRANSFORM kafka_releases REPLACE " .*" "")
list(GET kafka_releases 0 newest)
list(GET kafka_releases -1 oldest)

# An idle broker uses processor time too. With this COST, CTest stops it before it starts the tests that need no fixture.
set(stop_cost 10000)

# Every folder under tests that holds a CMakeLists.txt; those that need Qt say so themselves.
set(patterns unit/ui/* unit/app/* fuzz kafka gui architecture compatibility library lint literals secure faults filters logs payloads proxy routing scenarios scripts standard_input)
if(BROKERSCOPE_CORE_TESTS)
  list(APPEND patterns unit/core/* conformance cases)
endif()
# The others need bash, a broker or calls that only Linux has.
if(NOT CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(patterns unit/core/*)
endif()
set(named_folders ${patterns})
list(FILTER named_folders EXCLUDE REGEX "[*]")
list(TRANSFORM named_folders APPEND /CMakeLists.txt)
brokerscope_require_paths(${named_folders})
file(GLOB folders CONFIGURE_DEPENDS LIST_DIRECTORIES true ${patterns})
foreach(folder IN LISTS folders)
  if(EXISTS ${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
