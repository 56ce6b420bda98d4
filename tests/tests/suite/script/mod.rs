//! Tests of the script language, of its manual, and of the golden scripts, whose output is compared with a stored file.

mod language;
mod live_driver;
mod live_faults;
mod live_strictness;
mod live_strikes;
mod loads_and_schedules;
mod loops_and_messages;
mod manual;
mod recorder;
mod run_files;
