brokerscope_library(FOLDER ui/models QT LINKS core_investigation core_codec core_document core_text core_groups core_findings ui_selection Qt6::Core)
# Older clang warns of a model's own role that has the name of a shared one.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 18)
  target_compile_options(ui_models PUBLIC -Wno-error=shadow)
endif()
