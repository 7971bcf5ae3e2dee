# Today's programs against what released ones wrote (docs/development/compatibility.md). The live commands are in tests/kafka.
if(TARGET bscope AND NOT BROKERSCOPE_SANITIZE)
  get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
  add_test(NAME ${preset}/compatibility:cli-output
           COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/cli_output_test.py $<TARGET_FILE:bscope>)
  add_test(NAME ${preset}/compatibility:command-reference
           COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/scripts/command_reference.py $<TARGET_FILE:bscope> --check)
endif()

brokerscope_widget_test(FOLDER compatibility LINKS ui_shell)
if(TARGET compatibility)
  target_sources(compatibility PRIVATE ${CMAKE_SOURCE_DIR}/app/gui/settings_migration.cpp ${CMAKE_SOURCE_DIR}/app/gui/stored_settings.cpp)
endif()
