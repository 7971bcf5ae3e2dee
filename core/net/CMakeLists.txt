brokerscope_library(FOLDER core/net LINKS core_exchange core_payloads core_security Qt6::Core Qt6::Network QT)
target_compile_definitions(core_net PRIVATE BROKERSCOPE_VERSION="${PROJECT_VERSION}")
