# Timelines and findings from stored text logs of real brokers and clients.
if(NOT TARGET bscope OR BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)

foreach(suite timelines wrappers exports clients known_errors protocol episodes)
  add_test(NAME ${preset}/logs:${suite} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py)
  set_tests_properties(${preset}/logs:${suite} PROPERTIES TIMEOUT 900
    ENVIRONMENT "BSCOPE=$<TARGET_FILE:bscope>;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
