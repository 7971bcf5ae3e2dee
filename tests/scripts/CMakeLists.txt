# The scripts that install, build and test, with simulated package managers and a small project.
if(BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)

foreach(suite systems selection edited_sources build_progress macos_bundle)
  add_test(NAME ${preset}/scripts:${suite} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py)
  set_tests_properties(${preset}/scripts:${suite} PROPERTIES TIMEOUT 600
                       ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/scripts/testing:${CMAKE_SOURCE_DIR}/scripts/setup;BUILD_DIR=${CMAKE_BINARY_DIR}")
endforeach()
