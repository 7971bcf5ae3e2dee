# The linters read the sources, which are the same for every build; clang-tidy needs the flags of one that has everything.
if(BROKERSCOPE_SANITIZE OR NOT TARGET ui_shell OR NOT TARGET app_cli)
  return()
endif()
get_filename_component(preset ${CMAKE_BINARY_DIR} NAME)
set(lint ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/scripts/lint.py)

add_test(NAME ${preset}/lint:planted-faults COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.py)
foreach(check install clang-tidy ruff mypy shellcheck exempt-list)
  add_test(NAME ${preset}/lint:${check} COMMAND ${lint} ${check} --build ${CMAKE_BINARY_DIR})
  set_tests_properties(${preset}/lint:${check} PROPERTIES LABELS lint)
endforeach()
set_tests_properties(${preset}/lint:install PROPERTIES LABELS python-lint FIXTURES_SETUP python-linters)
set_tests_properties(${preset}/lint:planted-faults ${preset}/lint:ruff ${preset}/lint:mypy PROPERTIES LABELS python-lint
                                                                                                     FIXTURES_REQUIRED python-linters)
# clang-tidy runs at a low priority beside the other tests, in the time that they wait for brokers. CTest starts the test with the
# longest chain of dependent tests first, hence this chain.
set_tests_properties(${preset}/lint:clang-tidy PROPERTIES TIMEOUT 10800)
set(previous clang-tidy)
foreach(check shellcheck exempt-list ruff mypy planted-faults)
  set_tests_properties(${preset}/lint:${check} PROPERTIES DEPENDS ${preset}/lint:${previous})
  set(previous ${check})
endforeach()

foreach(target macos mingw)
  add_test(NAME ${preset}/lint:compiles-for-${target} COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/scripts/check_target.py ${target})
  set_tests_properties(${preset}/lint:compiles-for-${target} PROPERTIES LABELS lint-full PROCESSORS 2 TIMEOUT 3600)
endforeach()
foreach(toolchain latest libcxx)
  add_test(NAME ${preset}/lint:toolchain-${toolchain} COMMAND ${CMAKE_SOURCE_DIR}/scripts/check_toolchain.sh ${toolchain})
  set_tests_properties(${preset}/lint:toolchain-${toolchain} PROPERTIES LABELS conda-full RUN_SERIAL ON TIMEOUT 3600)
endforeach()
