brokerscope_ui_library(FOLDER ui/shell LINKS ui_pages core_workbench)
brokerscope_require_paths(help_window.cpp)
set_source_files_properties(help_window.cpp PROPERTIES COMPILE_DEFINITIONS BROKERSCOPE_VERSION="${PROJECT_VERSION}"
                                                       SKIP_UNITY_BUILD_INCLUSION ON)

file(GLOB_RECURSE manual CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/docs/*.md ${PROJECT_SOURCE_DIR}/docs/*.png)
qt_add_resources(ui_shell brokerscope_manual PREFIX / BASE ${PROJECT_SOURCE_DIR} FILES ${manual})
file(GLOB_RECURSE samples CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/samples/*)
qt_add_resources(ui_shell brokerscope_samples PREFIX / BASE ${PROJECT_SOURCE_DIR}/resources FILES ${samples})
