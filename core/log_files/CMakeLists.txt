brokerscope_library(FOLDER core/log_files LINKS core_input core_records)
