brokerscope_widget_test(FOLDER unit/ui/shell EXTRA_FOLDER unit/ui/workspace LINKS ui_shell)
if(TARGET unit_ui_shell)
  add_dependencies(unit_ui_shell bscope)
  target_compile_definitions(unit_ui_shell PRIVATE BROKERSCOPE_BSCOPE="$<TARGET_FILE:bscope>")
  get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
  add_test(NAME ${preset}/unit/ui/shell:every-scenario COMMAND unit_ui_shell --gtest_filter=SameFindings.InEveryViewOfEveryScenario)
  set_tests_properties(${preset}/unit/ui/shell:every-scenario PROPERTIES LABELS full TIMEOUT 1800
                       ENVIRONMENT "BROKERSCOPE_EXHAUSTIVE=1;QT_QPA_PLATFORM=offscreen")
endif()
