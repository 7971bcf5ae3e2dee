brokerscope_library(FOLDER ui/models QT LINKS core_investigation core_codec core_exchange core_requests core_text core_groups ui_selection Qt6::Core)
# Unlike g++, clang warns of a model's own role that has the name of a shared one, and of a lambda's copy of a structured binding.
# The option has a target of its own because it must follow those of brokerscope_config.
add_library(brokerscope_allow_shadowing INTERFACE)
target_compile_options(brokerscope_allow_shadowing INTERFACE $<$<CXX_COMPILER_ID:Clang,AppleClang>:-Wno-shadow>)
target_link_libraries(ui_models PUBLIC brokerscope_allow_shadowing)
