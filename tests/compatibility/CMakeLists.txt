# Today's programs against what released ones wrote (docs/development/compatibility.md). The live commands are in tests/kafka.
if(TARGET bscope AND NOT BROKERSCOPE_SANITIZE)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
  add_test(NAME ${preset}/compatibility:cli-output
           COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/cli_output_test.py $<TARGET_FILE:bscope>)
  add_test(NAME ${preset}/compatibility:command-reference
           COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/scripts/command_reference.py $<TARGET_FILE:bscope> --check)
  # Only Debian's own Python finds the bindings of libclang.
  add_test(NAME ${preset}/compatibility:headers
           COMMAND /usr/bin/python3 ${CMAKE_SOURCE_DIR}/scripts/check_released_headers.py --build ${CMAKE_BINARY_DIR})
  add_test(NAME ${preset}/compatibility:headers-planted-changes
           COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/released_headers_test.py)
  set_tests_properties(${preset}/compatibility:headers ${preset}/compatibility:headers-planted-changes PROPERTIES LABELS full)
endif()

brokerscope_widget_test(FOLDER compatibility LINKS ui_shell)
if(TARGET compatibility)
  target_sources(compatibility PRIVATE ${CMAKE_SOURCE_DIR}/app/gui/stored_settings.cpp)
  set_source_files_properties(forwarded_includes_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()
