if(NOT TARGET ui_models)
  return()
endif()
# Without Gui, as the folder itself.
brokerscope_test(FOLDER unit/ui/models QT LINKS ui_models Qt6::Test GTest::gmock_main LABELS ui)
