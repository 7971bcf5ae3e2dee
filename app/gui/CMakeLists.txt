# The program reads the command line and the stored settings; the rest is the window's.
add_executable(
  brokerscope
  command_line.cpp
  command_line.h
  desktop.cpp
  desktop.h
  first_paint.cpp
  first_paint.h
  main.cpp
  platform_remarks.cpp
  platform_remarks.h
  settings_migration.cpp
  settings_migration.h
  stored_settings.cpp
  stored_settings.h
  termination.cpp
  termination.h)
set_target_properties(brokerscope PROPERTIES WIN32_EXECUTABLE ON)
brokerscope_automoc(brokerscope)
target_compile_definitions(brokerscope PRIVATE BROKERSCOPE_VERSION="${PROJECT_VERSION}")
target_link_libraries(brokerscope PRIVATE ui_pictures ui_shell core_workbench brokerscope_qt_config brokerscope_unoptimized)
brokerscope_program(brokerscope DESCRIPTION Brokerscope)
brokerscope_system_sources(desktop.cpp)
