brokerscope_library(FOLDER core/capture LINKS core_exchange core_query core_security)
