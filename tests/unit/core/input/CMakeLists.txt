brokerscope_test(FOLDER unit/core/input LINKS core_input brokerscope::archive)
