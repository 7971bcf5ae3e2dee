# bscope's record filters against an evaluator that is written from the documentation alone.
if(NOT TARGET bscope OR BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
set(environment BSCOPE=$<TARGET_FILE:bscope> PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/faults)

add_test(NAME ${preset}/filters:oracle COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/oracle_test.py)
set_tests_properties(${preset}/filters:oracle PROPERTIES TIMEOUT 600 ENVIRONMENT "${environment}")
