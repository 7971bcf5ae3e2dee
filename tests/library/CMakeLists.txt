# The library as other projects use it (docs/development/library.md). A program without the sanitizers' runtime could not link their build.
if(NOT TARGET bscope OR BROKERSCOPE_SANITIZE)
  return()
endif()
get_filename_component(preset ${PROJECT_BINARY_DIR} NAME)
set(environment BSCOPE=$<TARGET_FILE:bscope> BUILD_DIR=${PROJECT_BINARY_DIR} CMAKE=${CMAKE_COMMAND} CC=${CMAKE_C_COMPILER}
  CXX=${CMAKE_CXX_COMPILER} PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/support:${PROJECT_SOURCE_DIR}/tests/faults)

foreach(suite Installed InstalledHeaders SubProject InstalledInFull SubProjectBuild)
  add_test(NAME ${preset}/library:${suite} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/library_test.py ${suite})
  set_tests_properties(${preset}/library:${suite} PROPERTIES TIMEOUT 1800 ENVIRONMENT "${environment}")
endforeach()
if(TARGET brokerscope)
  # They install this build.
  set_tests_properties(${preset}/library:Installed ${preset}/library:InstalledHeaders ${preset}/library:InstalledInFull
                       PROPERTIES REQUIRED_FILES $<TARGET_FILE:brokerscope>)
endif()
set_tests_properties(${preset}/library:InstalledHeaders PROPERTIES LABELS lint)
set_tests_properties(${preset}/library:InstalledInFull ${preset}/library:SubProjectBuild PROPERTIES LABELS full)
