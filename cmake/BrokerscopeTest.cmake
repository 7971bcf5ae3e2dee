set(BROKERSCOPE_GTEST_SOURCE "" CACHE PATH "Build GoogleTest from this folder, for another standard library than the system's")
if(BROKERSCOPE_GTEST_SOURCE)
  add_subdirectory(${BROKERSCOPE_GTEST_SOURCE} ${CMAKE_BINARY_DIR}/googletest EXCLUDE_FROM_ALL SYSTEM)
else()
  find_package(GTest REQUIRED)
endif()
include(GoogleTest)

# Precompiled headers of the tests. They are made in libraries, with -fPIC. A compiler takes a precompiled header only with the flags
# that it was made with, so the test programs have that flag too.
set(MAKES_BROKERSCOPE_TEST ON)
add_library(brokerscope_test_pch STATIC ${CMAKE_BINARY_DIR}/pch/anchor.cpp)
target_link_libraries(
  brokerscope_test_pch PRIVATE brokerscope_config brokerscope_unoptimized fmt::fmt nlohmann_json::nlohmann_json GTest::gmock)
target_precompile_headers(brokerscope_test_pch PRIVATE ${BROKERSCOPE_PCH_HEADERS} <gmock/gmock.h> <gtest/gtest.h>)
if(BROKERSCOPE_QT AND BROKERSCOPE_GUI)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
  add_library(brokerscope_widget_test_pch STATIC ${CMAKE_BINARY_DIR}/pch/anchor.cpp)
  target_link_libraries(brokerscope_widget_test_pch PRIVATE brokerscope_qt_config brokerscope_unoptimized Qt6::Widgets GTest::gmock)
  target_precompile_headers(brokerscope_widget_test_pch PRIVATE <memory> <string> <vector> <QtWidgets> <gmock/gmock.h>
                            <gtest/gtest.h>)
endif()
unset(MAKES_BROKERSCOPE_TEST)

# brokerscope_register_test_program(<folder> <target> <label> <source>...)
# Lets scripts/testing/test_catalog.py find the cases of a GoogleTest program before it is built.
file(WRITE ${CMAKE_BINARY_DIR}/test_programs.tsv "")
function(brokerscope_register_test_program folder target label)
  file(APPEND ${CMAKE_BINARY_DIR}/test_programs.tsv "${folder}\t${target}\t${label}\t${ARGN}\n")
endfunction()

# brokerscope_test(FOLDER unit/core/base [LINKS <targets>] [LABELS <labels>] [QT] [TIMEOUT s] [ENVIRONMENT ...] [PCH <target>]
#                  [OPTIMIZED] [EXTRA_FOLDER <folder>])
# One GoogleTest program from all sources of tests/<FOLDER> and its sub-folders. ctest has an entry for the whole program. With
# FIXTURES or BROKERSCOPE_TEST_CASES it also has one for each case, to which TIMEOUT applies.
# EXTRA_FOLDER: a folder with too few tests for a program of its own.
# OPTIMIZED: its own code is what takes the time, so that it is compiled as core/ is.
function(brokerscope_test)
  cmake_parse_arguments(arg "QT;OPTIMIZED" "FOLDER;EXTRA_FOLDER;TIMEOUT;PCH" "LINKS;LABELS;ENVIRONMENT;FIXTURES" ${ARGN})
  string(REPLACE "/" "_" target ${arg_FOLDER})
  brokerscope_glob(sources ${CMAKE_SOURCE_DIR}/tests/${arg_FOLDER} *.cpp)
  if(arg_EXTRA_FOLDER)
    brokerscope_glob(extra_sources ${CMAKE_SOURCE_DIR}/tests/${arg_EXTRA_FOLDER} *.cpp)
    list(APPEND sources ${extra_sources})
  endif()
  add_executable(${target} ${sources})
  brokerscope_program(${target})
  brokerscope_register_test_program(${arg_FOLDER} ${target} "${arg_LABELS}" ${sources})
  target_link_libraries(${target} PRIVATE ${arg_LINKS} brokerscope_config GTest::gmock
                                          $<$<NOT:$<BOOL:${arg_OPTIMIZED}>>:brokerscope_unoptimized>)
  target_compile_definitions(
    ${target} PRIVATE BROKERSCOPE_SOURCE_DIR="${CMAKE_SOURCE_DIR}" BROKERSCOPE_BINARY_DIR="${CMAKE_BINARY_DIR}")
  if(arg_QT)
    target_link_libraries(${target} PRIVATE brokerscope_qt_config)
  else()
    target_link_libraries(${target} PRIVATE GTest::gmock_main)
  endif()
  target_compile_options(${target} PRIVATE $<$<NOT:$<CXX_COMPILER_ID:MSVC>>:-fPIC>)
  if(arg_OPTIMIZED)
    set(arg_PCH brokerscope_pch)
  elseif(NOT arg_PCH)
    set(arg_PCH brokerscope_test_pch)
  endif()
  target_precompile_headers(${target} REUSE_FROM ${arg_PCH})
  if(NOT arg_TIMEOUT)
    set(arg_TIMEOUT 120)
  endif()
  get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
  # One label: gtest_discover_tests takes a list apart, and every property after it would be lost.
  set(properties TIMEOUT ${arg_TIMEOUT})
  foreach(property LABELS ENVIRONMENT)
    list(LENGTH arg_${property} count)
    if(count GREATER 1)
      message(FATAL_ERROR "brokerscope_test(${arg_FOLDER}): one value for ${property}")
    elseif(count EQUAL 1)
      list(APPEND properties ${property} ${arg_${property}})
    endif()
  endforeach()
  if(arg_FIXTURES)
    list(APPEND properties FIXTURES_REQUIRED ${arg_FIXTURES} RESOURCE_LOCK ${arg_FIXTURES})
  endif()
  # A process takes far longer to read the definitions than most cases take to run.
  add_test(NAME ${preset}/${arg_FOLDER}:all COMMAND ${target})
  set_tests_properties(${preset}/${arg_FOLDER}:all PROPERTIES ${properties} TIMEOUT 900)
  if(arg_FIXTURES)
    set_tests_properties(${preset}/${arg_FOLDER}:all PROPERTIES TIMEOUT 3600)
  endif()
  # The programs with Qt run longest. CTest would start them last, and a run would end with idle cores.
  if(arg_QT)
    set_tests_properties(${preset}/${arg_FOLDER}:all PROPERTIES COST 60)
  endif()
  if(NOT BROKERSCOPE_TEST_CASES AND NOT arg_FIXTURES)
    return()
  endif()
  gtest_discover_tests(
    ${target}
    TEST_PREFIX "${preset}/${arg_FOLDER}:"
    DISCOVERY_TIMEOUT 120
    NO_PRETTY_VALUES
    PROPERTIES ${properties})
endfunction()

# brokerscope_widget_test(FOLDER unit/ui/forms LINKS ui_forms): brokerscope_test for a folder that uses Qt Widgets, offscreen and with
# the window's precompiled header. Where the window is not built, neither is its test.
function(brokerscope_widget_test)
  cmake_parse_arguments(arg "" "FOLDER;EXTRA_FOLDER;LINKS" "" ${ARGN})
  if(NOT TARGET ${arg_LINKS})
    return()
  endif()
  brokerscope_test(FOLDER ${arg_FOLDER} QT PCH brokerscope_widget_test_pch LINKS ${arg_LINKS} Qt6::Test LABELS ui
                   ENVIRONMENT QT_QPA_PLATFORM=offscreen EXTRA_FOLDER ${arg_EXTRA_FOLDER})
  string(REPLACE "/" "_" target ${arg_FOLDER})
  if(TARGET ${target})
    target_sources(${target} PRIVATE ${CMAKE_SOURCE_DIR}/tests/support/widget_test_main.cpp)
  endif()
endfunction()
